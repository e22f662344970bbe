web: deploy/paas-start
postdeploy: python manage.py prepare
